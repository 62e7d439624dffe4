// Backstage's ESLint config replaces an inherited `no-restricted-syntax`, so each package passes this list to it.
module.exports = [
  {
    selector:
      "ExpressionStatement > CallExpression:matches([callee.object.name='fc'][callee.property.name='assert'], [callee.name='assert'][arguments.0.callee.name='property'])",
    message:
      "Await fast-check's assert. Otherwise the test passes before it has checked anything.",
  },
  {
    selector:
      ':matches(SpreadElement, JSXSpreadAttribute) > :matches(ObjectExpression, ArrayExpression)',
    message: 'Spreading a literal only saves lines. List its entries directly.',
  },
  {
    selector:
      "MemberExpression[property.name='is'][object.name=/^(Authentication|Conflict|Input|Not[A-Za-z]+|Response|ServiceUnavailable)Error$/]",
    message:
      "Hosts before Backstage 1.57 lack this guard. Compare the error's name, as hasErrorName does.",
  },
];

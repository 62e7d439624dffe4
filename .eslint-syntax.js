// Backstage's ESLint config replaces an inherited `no-restricted-syntax`, so each package passes this list to it.
module.exports = [
  {
    selector:
      ':matches(SpreadElement, JSXSpreadAttribute) > :matches(ObjectExpression, ArrayExpression)',
    message: 'Spreading a literal only saves lines. List its entries directly.',
  },
];

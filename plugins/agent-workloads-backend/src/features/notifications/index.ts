export { MAX_PEOPLE } from './deciders';
export { scopeOf, TOPICS } from './notices';
export { plainText } from './plainText';

export { checkNetworkSetup, checkSharedValues } from './checkNetworkSetup';

export { signInModule } from './signInModule';
export { SwitchUserItem } from './SwitchUserItem';

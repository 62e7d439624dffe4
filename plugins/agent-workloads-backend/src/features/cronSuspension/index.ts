export { findSuspendRefusal, showSuspension } from './showSuspension';

export type { PipelineScope, UsageEvents, UsageSum } from './usage';
export { UsageStore, type DailyUsage } from './UsageStore';

export * from './errorCause';
export * from './gateEndText';
export * from './labelsOf';
export * from './readText';
export * from './terminalCodes';
export * from './timeText';
export * from './writeYaml';
export * from './toSearchText';

export * from './HmacSealer';
export * from './loadKey';
export * from '../../domain/workload/seals/Sealer';

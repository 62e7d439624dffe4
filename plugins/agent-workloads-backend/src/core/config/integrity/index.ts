export * from './HmacSealer';
export * from './loadKey';
export * from '../../domain/seals/Sealer';

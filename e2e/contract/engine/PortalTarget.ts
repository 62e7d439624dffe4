import type { ClusterConnection, KubeHttp } from './backend';
import type { Operator } from './startOperator';

/** A cluster with a controller, and a portal that reconciles one empty namespace. */
export interface PortalTarget extends Operator {
  connection: ClusterConnection;
  /** Has all rights. */
  admin: KubeHttp;
  namespace: string;
}

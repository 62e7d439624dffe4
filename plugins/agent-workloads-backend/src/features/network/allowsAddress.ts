import { BlockList, isIPv6 } from 'node:net';
import {
  listEgressPolicies,
  type EgressRule,
  type NetworkPolicy,
  type PodLabels,
} from '../../core/domain/pipeline/network/networkPolicies';

const getFamily = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4');

function contains(cidr: string, address: string): boolean {
  const [network = '', prefix] = cidr.split('/');
  // BlockList would map an IPv4 address into ::/0.
  if (getFamily(network) !== getFamily(address)) return false;
  const range = new BlockList();
  range.addSubnet(network, Number(prefix), getFamily(network));
  return range.check(address, getFamily(address));
}

/** Whether a step may open a TCP connection to an address that is not a pod's. */
export function allowsAddress(
  policies: readonly NetworkPolicy[],
  labels: PodLabels,
  target: { address: string; port: number },
): boolean {
  const hasAddress = ({ to = [] }: EgressRule) =>
    to.length === 0 ||
    to.some(
      ({ ipBlock }) =>
        ipBlock &&
        contains(ipBlock.cidr, target.address) &&
        !ipBlock.except?.some(cidr => contains(cidr, target.address)),
    );
  const hasPort = ({ ports = [] }: EgressRule) =>
    ports.length === 0 ||
    ports.some(
      ({ port, endPort = port, protocol = 'TCP' }) =>
        protocol === 'TCP' &&
        (port === undefined ||
          (Number(port) <= target.port && target.port <= Number(endPort))),
    );
  const limiting = listEgressPolicies(policies, labels);
  return (
    limiting.length === 0 ||
    limiting.some(({ spec }) =>
      spec.egress?.some(rule => hasAddress(rule) && hasPort(rule)),
    )
  );
}

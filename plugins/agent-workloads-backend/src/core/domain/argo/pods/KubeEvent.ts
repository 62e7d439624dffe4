/** The fields of an Event that the backend reads. Kubernetes has two ways to say when it happened, and how often. */
export interface KubeEvent {
  metadata: {
    resourceVersion?: string;
    creationTimestamp?: string;
    annotations?: Record<string, string>;
  };
  involvedObject?: { kind?: string; name?: string; uid?: string };
  type?: string;
  reason?: string;
  message?: string;
  count?: number;
  firstTimestamp?: string | null;
  lastTimestamp?: string | null;
  eventTime?: string | null;
  series?: { count?: number; lastObservedTime?: string } | null;
}

/** When it happened last. */
export function getLastEventTime(event: KubeEvent): Date {
  const { series, lastTimestamp, eventTime, firstTimestamp, metadata } = event;
  const time =
    series?.lastObservedTime ??
    lastTimestamp ??
    eventTime ??
    firstTimestamp ??
    metadata.creationTimestamp;
  return new Date(Date.parse(time ?? '') || 0);
}

/** Orders events, even within one second, because resource versions increase. */
export function getEventVersion({ metadata }: KubeEvent): number {
  return Number(metadata.resourceVersion) || 0;
}

/** Reason and message, as Kubernetes reported them. */
export function formatRawEvent({
  reason,
  message,
}: Pick<KubeEvent, 'reason' | 'message'>): string {
  return [reason, message?.trim()].filter(Boolean).join(': ');
}

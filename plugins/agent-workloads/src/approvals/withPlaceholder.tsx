import { type ComponentType, lazy, Suspense } from 'react';

/**
 * Loads a part of the sidebar after the first render, which keeps the plugin's texts and query library out of the app's
 * main bundle. If loading fails, the placeholder stays, because an error there would replace every page.
 */
export function withPlaceholder(
  load: () => Promise<ComponentType>,
  Placeholder: ComponentType,
): ComponentType {
  const Loaded = lazy(async () => ({
    default: await load().catch(() => Placeholder),
  }));
  return () => (
    <Suspense fallback={<Placeholder />}>
      <Loaded />
    </Suspense>
  );
}

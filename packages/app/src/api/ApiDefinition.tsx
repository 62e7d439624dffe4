import { useEffect, useRef } from 'react';
import { useEntity } from '@backstage/plugin-catalog-react';
import { useTheme } from '@material-ui/core/styles';
import 'rapidoc';
import type {} from 'rapidoc/react';
import type { RapiDocElement } from 'rapidoc';
import { parse } from 'yaml';

/** RapiDoc shows made-up values instead of a media type's `example`, but understands `examples`. */
function toNamedExample(key: unknown, value: unknown): unknown {
  const isMediaType = typeof key === 'string' && key.includes('/');
  if (!isMediaType || !(value instanceof Object) || !('example' in value))
    return value;
  const { example, ...others } = value;
  return { ...others, examples: { Example: { value: example } } };
}

/** The operations of an OpenAPI file. */
export const ApiDefinition = () => {
  const { palette } = useTheme();
  const { entity } = useEntity();
  const definition = String(entity.spec?.definition);
  const element = useRef<RapiDocElement>(null);
  useEffect(() => {
    element.current?.loadSpec(parse(definition, toNamedExample));
  }, [definition]);
  return (
    <rapi-doc
      ref={element}
      color-scheme={palette.type}
      primary-color={palette.primary.main}
      render-style="view"
      auto-height="true"
      show-header="false"
      allow-try="false"
      allow-authentication="false"
      allow-server-selection="false"
    />
  );
};

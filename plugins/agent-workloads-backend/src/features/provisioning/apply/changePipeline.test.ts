import { aTemplate } from '../../../testUtils';
import { changePipeline } from './changePipeline';

type Arguments = Parameters<typeof changePipeline>;

it.each([
  [undefined, /^Only its author/],
  [true, /^The catalog is unavailable/],
])(
  'says why it refuses a stranger if hasOnlyTokenGroups is %s',
  async (hasOnlyTokenGroups, message) => {
    const { metadata, ...template } = aTemplate();
    const managedFields = [{ manager: 'user:default/author' }];
    const before = { ...template, metadata: { ...metadata, managedFields } };
    const apply = async () => ({ ...before, spec: {} });
    const author = {
      fieldManager: 'user:default/ada',
      mayGovern: () => false,
      hasOnlyTokenGroups,
    };
    const call = [
      { objects: { apply } },
      before,
      { manifest: before },
      { author, items: [] },
    ] as unknown as Arguments;
    await expect(changePipeline(...call)).rejects.toThrow(message);
  },
);

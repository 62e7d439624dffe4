import { createMigratedDatabases } from './__testUtils__/createMigratedDatabases';
import { WriteReceiptStore } from './WriteReceiptStore';

const databases = createMigratedDatabases();
const at = (time: string) => new Date(`2026-12-01T${time}:00Z`);

it.each(databases.eachSupportedId())(
  'keeps the first response to a write for an hour, on %s',
  async id => {
    const store = new WriteReceiptStore(await databases.init(id));
    const response = { status: 201, body: { comment: 'a\0b' } };
    expect(await store.begin('a', at('12:00'))).toBeUndefined();
    expect(await store.begin('a', at('12:01'))).toEqual({});
    await store.finish('a', response);
    await store.finish('a', { status: 200, body: {} });
    expect(await store.begin('a', at('12:59'))).toEqual({ response });
    expect(await store.begin('a', at('13:01'))).toBeUndefined();
  },
);

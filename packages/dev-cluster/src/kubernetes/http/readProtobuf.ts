/** The fields of a message that are texts, bytes or messages, by their number. */
type Fields = Map<number, Buffer[]>;

/** How Kubernetes begins each body. */
const MAGIC = 'k8s\0';

/**
 * Reads the objects that `kubectl create namespace|configmap|secret` sends. The numbers of the fields are those of
 * Kubernetes' `generated.proto`. Undefined for any other body.
 */
export function readProtobuf(body: Buffer): object | undefined {
  if (body.toString('latin1', 0, MAGIC.length) !== MAGIC) return undefined;
  const envelope = fieldsOf(body.subarray(MAGIC.length));
  const kind = textAt(messageAt(envelope, 1), 2);
  const object = messageAt(envelope, 2);
  const meta = messageAt(object, 1);
  const metadata = {
    name: textAt(meta, 1),
    generateName: textAt(meta, 2),
    namespace: textAt(meta, 3),
    labels: mapAt(meta, 11, 'utf8'),
    annotations: mapAt(meta, 12, 'utf8'),
  };
  const content = contentOf(kind, object);
  // JSON has no undefined fields.
  return (
    content &&
    JSON.parse(JSON.stringify({ apiVersion: 'v1', kind, metadata, ...content }))
  );
}

function contentOf(kind: string | undefined, object: Fields) {
  switch (kind) {
    case 'Namespace':
      return {};
    case 'ConfigMap':
      return {
        data: mapAt(object, 2, 'utf8'),
        binaryData: mapAt(object, 3, 'base64'),
      };
    case 'Secret':
      return { data: mapAt(object, 2, 'base64'), type: textAt(object, 3) };
    default:
      return undefined;
  }
}

function textAt(fields: Fields, number: number): string | undefined {
  return fields.get(number)?.[0]?.toString() || undefined;
}

function messageAt(fields: Fields, number: number): Fields {
  return fieldsOf(fields.get(number)?.[0] ?? Buffer.alloc(0));
}

function mapAt(fields: Fields, number: number, encoding: BufferEncoding) {
  const entries = fields.get(number)?.map(bytes => {
    const entry = fieldsOf(bytes);
    return [textAt(entry, 1), entry.get(2)?.[0]?.toString(encoding) ?? ''];
  });
  return entries && Object.fromEntries(entries);
}

function fieldsOf(bytes: Buffer): Fields {
  const fields: Fields = new Map();
  let at = 0;
  const readNumber = () => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = bytes[at++] ?? 0;
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  };
  while (at < bytes.length) {
    const [tag, length] = [readNumber(), readNumber()];
    // These kinds have only one other type of field: a number, which is read now.
    if (tag % 8 !== 2) continue;
    const number = Math.floor(tag / 8);
    const values = fields.get(number) ?? [];
    values.push(bytes.subarray(at, at + length));
    fields.set(number, values);
    at += length;
  }
  return fields;
}

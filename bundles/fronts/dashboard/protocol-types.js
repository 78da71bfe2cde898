// Writes the types of the protocol's JSON form, as the namespace Wire, for the type check of the pages.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import protobuf from 'protobufjs';

const PROTO = '../../base/wire/src/main/proto';
const SCALARS = [
  [/^(bool|google\.protobuf\.BoolValue)$/, 'boolean'],
  [/^(double|float|[a-z]+32|google\.protobuf\.U?Int32Value)$/, 'number'],
  [/^([a-z]+64|google\.protobuf\.U?Int64Value)$/, 'Int64'],
  [/^(string|bytes|google\.protobuf\.(Timestamp|Duration))$/, 'string'],
  [/^google\.protobuf\.Any$/, 'OpaquePayload'],
];

const root = new protobuf.Root();
root.resolvePath = (_, file) => `${file.startsWith('google/') ? 'node_modules/protobufjs' : PROTO}/${file}`;
root.loadSync(
  ['api', 'osmia'].flatMap((folder) => readdirSync(`${PROTO}/${folder}`).map((file) => `${folder}/${file}`)),
);
root.resolveAll();
const [swarmkit, osmia] = [root.lookup('docker.swarmkit.v1'), root.lookup('osmia.v1')];

/** The declarations of the messages that are in use, by name. */
const messages = new Map();

/** A name that both packages have gets a prefix in Osmia's. */
function nameOf(type) {
  if (type.parent instanceof protobuf.Type) return `${nameOf(type.parent)}_${type.name}`;
  return type.parent === osmia && swarmkit.get(type.name) ? `Osmia${type.name}` : type.name;
}

function declare(type) {
  const name = nameOf(type);
  if (!messages.has(name)) {
    messages.set(name, ''); // a message may contain itself
    messages.set(name, `interface ${name} {\n${type.fieldsArray.map(property).join('')}}`);
  }
  return name;
}

/** The protocol does not say which nested messages can be absent, so only the fields of a oneof are optional. */
function property(field) {
  const one = typeOf(field);
  const type = field.map ? `Record<string, ${one}>` : field.repeated ? `Array<${one}>` : one;
  return `  ${field.name}${field.partOf ? '?' : ''}: ${type};\n`;
}

function typeOf({ type, resolvedType }) {
  if (resolvedType instanceof protobuf.Enum) return `'${Object.keys(resolvedType.values).join("' | '")}'`;
  const name = resolvedType?.fullName.slice(1) ?? type;
  return SCALARS.find(([names]) => names.test(name))?.[1] ?? declare(resolvedType);
}

const method = (name, request, answer) => `  '${name}': { request: ${declare(request)}; answer: ${declare(answer)} };`;

const methods = [...swarmkit.nestedArray, ...osmia.nestedArray]
  .flatMap((service) => service.methodsArray ?? [])
  .filter(({ options }) => Object.keys(options ?? {}).some((option) => option.endsWith('client_role)')))
  .map((each) => method(`${each.parent.name}/${each.name}`, each.resolvedRequestType, each.resolvedResponseType));
// The dashboard serves these methods itself, in StackCall.
for (const name of ['Page/Stack', 'Page/StackResult'])
  methods.push(method(name, osmia.get('PageStackRequest'), osmia.get('PageStackResponse')));
declare(osmia.get('OpaquePayload'));

mkdirSync('target', { recursive: true });
writeFileSync(
  'target/protocol.d.ts',
  `declare namespace Wire {
type Int64 = \`\${number}\`;
/** A message that is sent may leave out any field, and may have a number for an Int64. */
type Sent<T> = T extends Int64 ? string | number : T extends object ? { [Field in keyof T]?: Sent<T[Field]> } : T;
type Method = keyof Methods;
type Request<M extends Method> = Sent<Methods[M]['request']>;
type Answer<M extends Method> = Methods[M]['answer'];
interface Methods {
${methods.join('\n')}
}
${[...messages.values()].join('\n')}
}
`,
);

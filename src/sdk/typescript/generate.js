// Writes src/api.ts: the types of the REST interface, from its OpenAPI document.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';

const here = (path) => new URL(path, import.meta.url);
const { schemas } = JSON.parse(readFileSync(here('../../../tests/VaultGrid.Relay.Tests/Json/openapi-v1.json'), 'utf8')).components;

const comment = (schema, indent) => (schema.description ? `${indent}/** ${schema.description.replaceAll('*/', '*\\/')} */\n` : '');
const union = (types) => [...new Set(types)].join(' | ');

// The grid leaves out what it has no value for. Only a required member can be null.
function typeOf(schema, mayBeNull) {
    if (schema.$ref) return schema.$ref.split('/').at(-1);
    const kept = (value) => mayBeNull || (value !== null && value !== 'null');
    if (schema.oneOf) return union(schema.oneOf.filter((each) => kept(each.type)).map((each) => typeOf(each, mayBeNull)));
    if (schema.enum) return union(schema.enum.filter(kept).map((value) => JSON.stringify(value)));
    return union(
        [schema.type ?? 'unknown']
            .flat()
            .filter(kept)
            .map((type) => plainTypeOf(type, schema)),
    );
}

function plainTypeOf(type, schema) {
    if (type === 'array') return `Array<${typeOf(schema.items ?? {}, false)}>`;
    if (type === 'object') return `Record<string, ${typeOf(schema.additionalProperties ?? {}, false)}>`;
    return type === 'integer' ? 'number' : type;
}

function declare(name, schema) {
    if (!schema.properties) return `${comment(schema, '')}export type ${name} = ${typeOf(schema, false)};\n`;
    const members = Object.entries(schema.properties).map(([member, type]) => {
        const isRequired = schema.required?.includes(member) ?? false;
        return `${comment(type, '  ')}  ${member}${isRequired ? '' : '?'}: ${typeOf(type, isRequired)};\n`;
    });
    return `${comment(schema, '')}export interface ${name} {\n${members.join('')}}\n`;
}

rmSync(here('dist'), { recursive: true, force: true });
writeFileSync(
    here('src/api.ts'),
    Object.entries(schemas)
        .map(([name, schema]) => declare(name, schema))
        .join('\n'),
);

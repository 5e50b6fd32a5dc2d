// Judges the OpenAPI document with Ajv: its examples, and calls and answers that a test recorded or made up.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import Ajv from 'ajv/dist/2020.js';

const { document, calls, madeUp } = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const json = 'application/json';

// The document lets answers gain members. Here one that it doesn't list is a fault.
function validator(ignored) {
    const close = (key, value) => {
        if (key === ignored && Array.isArray(value)) return undefined;
        return value?.properties && value.type ? { ...value, additionalProperties: false } : value;
    };
    const rebase = (schema) => JSON.parse(JSON.stringify(schema).replaceAll('"#/', '"api#/'));
    const ajv = new Ajv({ strict: false, validateFormats: false });
    ajv.addSchema({ components: JSON.parse(JSON.stringify(document.components), close) }, 'api');
    return (schema, value, what) =>
        assert.ok(ajv.validate(rebase(schema), value), `${what}: ${ajv.errorsText()}\n${JSON.stringify(value)}`);
}

const check = validator();
const operations = Object.entries(document.paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({ path, method: method.toUpperCase(), ...operation })),
);

assert.deepEqual(document.security, [{ clientCertificate: [] }]);
assert.equal(document.components.securitySchemes.clientCertificate.type, 'mutualTLS');

for (const { operationId, parameters = [], requestBody, responses } of operations) {
    for (const body of [requestBody?.content[json], responses[200].content[json]].filter(Boolean)) {
        assert.ok(body.example, `${operationId} has no example`);
        check(body.schema, body.example, `the example of ${operationId}`);
    }
    for (const { name, description, schema } of parameters) {
        assert.ok(description, `describe the parameter '${name}' of ${operationId} in ParameterDescriptions.cs`);
        assert.ok(name !== 'state' || schema.enum, `the filter of ${operationId} has no enum`);
        for (const example of schema.examples ?? []) check(schema, example, `the example of '${name}'`);
    }
}

for (const [name, { properties }] of Object.entries(document.components.schemas))
    assert.ok(!properties?.state || properties.state.enum, `list the states of ${name} in ClosedSets.cs`);

for (const { method, path, body, status, type, answer } of calls) {
    const matching = operations.filter(
        (each) => each.method === method && new RegExp(`^${each.path.replace(/\{\w+\}/g, '[^/]+')}$`).test(path),
    );
    const operation = matching.find((each) => each.path === path) ?? matching[0];
    if (body) check(operation.requestBody.content[json].schema, body, `the body of ${method} ${path}`);
    const described = operation.responses[status]?.content[type];
    assert.ok(described, `${operation.operationId} doesn't list ${status} ${type}`);
    check(described.schema, answer, `the answer to ${method} ${path}`);
}

// Made-up texts are in no enum.
const checkShape = validator('enum');
for (const { id, answer } of madeUp)
    checkShape(operations.find((each) => each.operationId === id).responses[200].content[json].schema, answer, `a made-up answer of ${id}`);

console.log(`${operations.length} operations, ${calls.length} calls`);

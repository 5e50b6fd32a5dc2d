// node check.mjs FILE: prints the objects of a YAML file as JSON if they fit Kubernetes' schemas; else says what doesn't, and ends with 1.
import fs from "node:fs";
import * as client from "@kubernetes/client-node/dist/gen/models/all.js";
import { parseAllDocuments } from "yaml";

// Custom resources, whose schemas come with their operators.
const foreign = ["PodMonitor", "PrometheusRule", "TLSRoute"];
const failures = [];

// What is required, of which type and form: validators made of the OpenAPI document.
async function checkSchema(object) {
  try {
    const Model = (await import(`kubernetes-models/${object.apiVersion}/${object.kind}`))[object.kind];
    new Model(object).validate();
  } catch (failure) {
    failures.push(`${object.kind} ${object.metadata?.name}: ${failure.message}`);
  }
}

// Members that no schema knows, which a server would drop in silence: the client's models list those that there are.
function checkMembers(value, type, at) {
  if (value === null || typeof value !== "object") return;
  const list = /^Array<(.*)>$/.exec(type);
  if (list) return value.forEach((item, index) => checkMembers(item, list[1], `${at}/${index}`));
  const model = client[type];
  if (typeof model?.getAttributeTypeMap !== "function") return;
  const members = new Map(model.getAttributeTypeMap().map((member) => [member.baseName, member.type]));
  for (const [name, inner] of Object.entries(value)) {
    if (!members.has(name)) failures.push(`${at}/${name} is no member of ${type}`);
    else checkMembers(inner, members.get(name), `${at}/${name}`);
  }
}

const documents = parseAllDocuments(fs.readFileSync(process.argv[2], "utf8"));
failures.push(...documents.flatMap((document) => document.errors.map((error) => error.message)));
const objects = documents.map((document) => document.toJS()).filter((object) => object !== null);
for (const object of objects.filter((each) => !foreign.includes(each.kind))) {
  await checkSchema(object);
  checkMembers(object, `V1${object.kind}`, `${object.kind} ${object.metadata?.name}`);
}
for (const failure of failures) console.error(failure);
if (failures.length > 0) process.exitCode = 1;
else console.log(JSON.stringify(objects));

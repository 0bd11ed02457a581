// Reads the type declarations of a Go package. Patterns suffice, because gofmt fixes the layout.
import fs from 'node:fs'
import path from 'node:path'

/** The `// +name=value` lines above a declaration. A marker can be repeated. */
type Markers = { readonly [name: string]: readonly string[] | undefined }

export interface GoField {
  readonly name: string
  readonly type: string
  /** Empty for an inlined struct. Undefined if the field has no `json` tag. */
  readonly jsonName: string | undefined
  readonly omitsEmpty: boolean
  readonly tags: { readonly [key: string]: string | undefined }
  readonly markers: Markers
}

export interface GoType {
  /** `struct`, or a type such as `[]string`. */
  readonly underlying: string
  readonly fields: readonly GoField[]
  readonly markers: Markers
  /** The type's constants by name. A value is a quoted string, or another constant's name. */
  readonly constants: { readonly [name: string]: string }
  /** The `GroupName` of the type's package. */
  readonly group: string | undefined
}

const typePattern =
  /((?:^\/\/.*\n)*\n?(?:^\/\/.*\n)*)^type ([A-Z]\w*) (?:= )?(?:struct \{\n([\s\S]*?)^\}|(\S+))/gm
const fieldPattern = /((?:^\t\/\/.*\n)*)^\t(?:(\w+) +)?([\w.*[\]{}]+)(?: +`(.*)`)?(?: *\/\/.*)?$/gm
const constantPattern = /^(?:\t|const )(\w+) +(?:= )?(\w+)(?: += |\()(?:\w+\.)?(".*?"|\w+)/gm

function parseMarkers(comment = ''): Markers {
  const markers: { [name: string]: string[] } = {}
  for (const [, name = '', value = ''] of comment.matchAll(/\/\/ *\+([\w:-]+)=?(.*)/g)) {
    markers[name] = [...(markers[name] ?? []), value]
  }
  return markers
}

/** Returns a package's types. All names of types are qualified: `k8s.io/api/core/v1.Pod`. */
export function readGoPackage(staging: string, importPath: string): [string, GoType][] {
  const files = fs
    .readdirSync(path.join(staging, importPath))
    .filter((name) => name.endsWith('.go') && !/_test\.go|generated/.test(name))
    .map((name) => fs.readFileSync(path.join(staging, importPath, name), 'utf8'))
    .filter((text) => !/^\/\/go:build \w/m.test(text))
  const source = files.join('\n')
  const group = /GroupName += "(.*)"/.exec(source)?.[1]
  const constants = [...source.matchAll(constantPattern)]
  return files.flatMap((text) => {
    const imports = new Map<string | undefined, string>([[undefined, importPath]])
    for (const [, alias, to = ''] of text.matchAll(/^(?:\t|import )(?:(\w+) )?"(\S+)"$/gm)) {
      imports.set(alias ?? path.basename(to), to)
    }
    const qualify = (type: string) =>
      type.replace(/\b(?:(\w+)\.)?([A-Z]\w*)/g, (_, alias, name) => `${imports.get(alias)}.${name}`)
    return [...text.matchAll(typePattern)].map(([, comment, name, body = '', underlying]) => [
      `${importPath}.${name}`,
      {
        underlying: qualify(underlying ?? 'struct').replace('struct{}', 'struct'),
        fields: [...body.matchAll(fieldPattern)].map((match) => parseField(match, qualify)),
        markers: parseMarkers(comment),
        constants: Object.fromEntries(
          constants.filter((match) => match[2] === name).map(([, key, , value]) => [key, value]),
        ),
        group,
      },
    ])
  })
}

function parseField(match: RegExpMatchArray, qualify: (type: string) => string): GoField {
  const [, comment, name, type = '', tag = ''] = match
  const tags = Object.fromEntries([...tag.matchAll(/(\w+):"(.*?)"/g)].map((pair) => pair.slice(1)))
  const [jsonName, ...options] = tags.json?.split(',') ?? []
  return {
    name: name ?? type.replace(/.*\W/, ''),
    type: qualify(type),
    jsonName,
    omitsEmpty: options.includes('omitempty'),
    tags,
    markers: parseMarkers(comment),
  }
}

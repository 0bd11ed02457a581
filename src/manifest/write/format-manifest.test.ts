import { describe, expect, it } from 'vitest'
import { formatManifest } from './format-manifest'

const untidy = `# of the whole
apiVersion:   v1   # inline
kind: Pod


metadata:
    name:    "a"
    labels: {a: b,   c: d}
spec:
    # before containers
    containers:
    - name: x
      command: ["sh",
         "-c", "sleep 1"]
      args:
      - |
        hello\u0020\u0020
        world
    # after the list

---
apiVersion: v1
kind: ConfigMap
metadata: {name: c}
data:
  mode: 0644
---
---
# a comment alone
`

const tidy = `# of the whole
apiVersion: v1 # inline
kind: Pod

metadata:
  name: "a"
  labels: {a: b, c: d}
spec:
  # before containers
  containers:
    - name: x
      command:
        - "sh"
        - "-c"
        - "sleep 1"
      args:
        - |
          hello\u0020\u0020
          world
    # after the list
---
apiVersion: v1
kind: ConfigMap
metadata: {name: c}
data:
  mode: 0644
---
# a comment alone
`

describe('formatManifest', () => {
  it('normalizes the layout, keeps comments, and is idempotent', () => {
    expect(formatManifest(untidy)).toEqual({ ok: true, text: tidy })
    expect(formatManifest(tidy)).toEqual({ ok: true, text: tidy })
  })

  it.each(['', '\n', '# only a comment\n', 'a: &x [1, 2]\nb: *x\n', 'kind: "yes"\non: 0x1F\n'])(
    'is idempotent for %j',
    (text) => {
      const once = formatManifest(text)
      expect(once.ok && formatManifest(once.text)).toEqual(once)
    },
  )

  it('formats what only kubectl accepts, or says which line to reformat', () => {
    const head = 'apiVersion: v1\nkind: A\n'
    expect(formatManifest(`${head}a: [x,\n"y\nz"]\n`)).toEqual({
      ok: true,
      text: `${head}a:\n  - x\n  - "y z"\n`,
    })
    expect(formatManifest(`${head}a: "b"#c\n`)).toMatchObject({
      errors: [{ message: expect.stringMatching(/line 3.*Put a space before the #/) }],
    })
  })

  it('rejects invalid YAML', () => {
    const result = formatManifest('a: 1\nb: c: d\n')
    expect(result.ok ? [] : result.errors.map(({ range }) => range?.startLine)).toEqual([2])
  })
})

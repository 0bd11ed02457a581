import { expect, it } from 'vitest'
import { type Folder, hasInstructions, readFolder } from './files'

function folder(texts: Record<string, string>, sizes: Record<string, number> = {}): Folder {
  const root = 'course-main'
  return {
    root,
    sizes: new Map(Object.keys(texts).map((path) => [`${root}/${path}`, sizes[path] ?? 1])),
    read: (paths) =>
      new Map(
        paths.map((path) => [path, new TextEncoder().encode(texts[path.slice(root.length + 1)])]),
      ),
  }
}

it('leaves out slides and clutter, and names a file that is too large', async () => {
  const texts = { 'a.md': '', 'a.png': '', 'a.pdf': '', '.DS_Store': '', 'app.jar': '' }
  const { name, files, warnings } = await readFolder(folder(texts, { 'app.jar': 1e7 }))
  expect([name, ...files.keys()]).toEqual(['course', 'a.md', 'a.png'])
  expect(warnings).toEqual(['Left out app.jar, to stay within the limits.'])
})

it.each([
  ['README.md', 'Run `kubectl get pods`.', true],
  ['one/index.json', '{"backend": {"imageid": "ubuntu"}}', true],
  ['README.md', 'Run `docker compose up`.', false],
  ['lesson.md', '### Start: default\nkubectl get pods', false],
])('%s with %j has instructions: %s', async (path, text, expected) => {
  expect(await hasInstructions(folder({ [path]: text }))).toBe(expected)
})

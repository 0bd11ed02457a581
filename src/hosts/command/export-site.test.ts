import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { CommandError, UsageError } from './command-line'
import { exportCommand, exportSite } from './export-site'

/** Windows allows a symbolic link only in Developer Mode. */
const canLink = process.platform !== 'win32'

let root: string
const inRoot = (name: string) => path.join(root, name)
const read = (name: string) => fs.readFileSync(inRoot(name), 'utf8')
const exportTo = (name: string) => exportSite(inRoot('dist'), inRoot(name))

function write(name: string, content: string): void {
  fs.mkdirSync(path.dirname(inRoot(name)), { recursive: true })
  fs.writeFileSync(inRoot(name), content)
}

function build(version: string): void {
  const assets = inRoot('dist/assets')
  for (const name of fs.existsSync(assets) ? fs.readdirSync(assets) : [])
    fs.unlinkSync(path.join(assets, name))
  write('dist/index.html', `page ${version}`)
  write(`dist/assets/${version}.js`, `script ${version}`)
}

beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-export-'))
  build('1')
})

afterEach(() => fs.rmSync(root, { recursive: true }))

it('creates the directory, with the .nojekyll file for GitHub Pages', () => {
  expect(exportTo('site/a b')).toBe(2)
  expect(read('site/a b/index.html')).toBe('page 1')
  expect(read('site/a b/assets/1.js')).toBe('script 1')
  expect(read('site/a b/.nojekyll')).toBe('')
})

it('updates an earlier export, and deletes nothing', () => {
  write('site/CNAME', 'class.example')
  exportTo('site')
  write('site/assets/lesson.pdf', 'mine')
  build('2')
  exportTo('site')
  expect(read('site/index.html')).toBe('page 2')
  expect(fs.readdirSync(inRoot('site/assets')).sort()).toEqual(['1.js', '2.js', 'lesson.pdf'])
  expect(read('site/CNAME')).toBe('class.example')
})

it("doesn't overwrite the user's own page", () => {
  write('site/index.html', 'mine')
  expect(() => exportTo('site')).toThrow(/these files are yours.*: index\.html\. Move them away/)
  expect(fs.readdirSync(inRoot('site'))).toEqual(['index.html'])
  expect(read('site/index.html')).toBe('mine')
})

it('keeps an exported file that the user has edited', () => {
  exportTo('site')
  write('site/index.html', 'edited')
  build('2')
  expect(() => exportTo('site')).toThrow(CommandError)
  expect(read('site/index.html')).toBe('edited')
})

it("explains why it can't export to a directory", () => {
  write('notes.txt', 'mine')
  expect(() => exportTo('notes.txt')).toThrow('a file is in the place of a directory')
  expect(() => exportTo('dist/site')).toThrow('the next build or update erases it')
})

it("doesn't export into the build by another of its paths", () => {
  if (canLink) fs.symlinkSync(inRoot('dist'), inRoot('link'))
  const aliases = ['link', 'DIST'].filter((name) => fs.existsSync(inRoot(name)))
  expect(aliases).not.toEqual([])
  for (const alias of aliases) expect(() => exportTo(`${alias}/a/b`)).toThrow('erases it')
  expect(exportTo('dist-2')).toBe(2)
})

it.each([
  [[]],
  [['']],
  [['a', 'b']],
  [['--force']],
  [['a', '--scorm']],
  [['a', '--scorm', 'no-such-lesson']],
  [['a', '--no-solutions']],
  [['a', '--no-review']],
  [['a', '--pass-mark', '66']],
  [['a', '--scorm', 'exam-ckad', '--pass-mark', '101']],
])('rejects the arguments %j', async (args) => {
  await expect(exportCommand(args, inRoot('dist'), root)).rejects.toThrow(UsageError)
})

const exportPackage = (...args: readonly string[]) =>
  exportCommand(['out', '--scorm', ...args], inRoot('dist'), root)

it('writes SCORM packages side by side, and updates one', async () => {
  write('dist/index.html', '<head></head>')
  write(
    'week 1.md',
    '# Q & A\n### Start: single\n## One\n### Do\n- Done `true`\n### Solution\n```sh\necho secret\n```',
  )
  const unzip = (name: string) =>
    strFromU8(unzipSync(fs.readFileSync(inRoot('out/week 1-scorm.zip')))[name]!)
  await exportPackage('week 1.md')
  expect(unzip('imsmanifest.xml')).toContain('<title>Q &#38; A</title>')
  expect(unzip('imsmanifest.xml')).toContain('<file href="assets/1.js"/>')
  expect(unzip('index.html')).toContain('echo secret')
  await exportPackage('quorum')
  await exportPackage('week 1.md', '--no-solutions')
  expect(unzip('index.html')).not.toContain('echo secret')
})

it("writes an exam's pass mark as the mastery score, and refuses one for a lesson", async () => {
  write('dist/index.html', '<head></head>')
  write(
    'exam.md',
    '# Exam: A\n### Time: 5m\n### Start: single\n## One\n### Points: 4\n### Do\n- Done `true`\n',
  )
  const manifest = () =>
    strFromU8(unzipSync(fs.readFileSync(inRoot('out/exam-scorm.zip')))['imsmanifest.xml']!)
  await exportPackage('exam.md')
  expect(manifest()).not.toContain('masteryscore')
  await exportPackage('exam.md', '--pass-mark', '66')
  expect(manifest()).toContain('</title><adlcp:masteryscore>66</adlcp:masteryscore></item>')
  await expect(exportPackage('quorum', '--pass-mark', '66')).rejects.toThrow('needs an exam')
})

it("withholds an exam's review, and refuses that for a lesson", async () => {
  write('dist/index.html', '<head></head>')
  const page = async (flag: string) => {
    await exportPackage('exam-cka', flag)
    return strFromU8(unzipSync(fs.readFileSync(inRoot('out/exam-cka-scorm.zip')))['index.html']!)
  }
  expect(await page('--no-solutions')).toContain('### Why')
  expect(await page('--no-review')).not.toContain('### Why')
  await expect(exportPackage('quorum', '--no-review')).rejects.toThrow('needs an exam')
})

it("lists an invalid lesson's problems, and writes no package", async () => {
  write('bad.md', 'No title')
  await expect(exportPackage('bad.md')).rejects.toThrow('bad.md:1: ')
  expect(fs.existsSync(inRoot('out'))).toBe(false)
})

it('adds a workshop, without Git or the target of a link that leaves its folder', async () => {
  write('dist/index.html', '<head></head>')
  for (const name of ['My course/README.md', 'My course/.git/config', 'private.txt'])
    write(name, '# A')
  if (canLink) fs.symlinkSync(inRoot('private.txt'), inRoot('My course/notes.txt'))
  await exportCommand(['site', '--workshop', 'My course'], inRoot('dist'), root)
  const archive = unzipSync(fs.readFileSync(inRoot('site/workshops/My-course.zip')))
  expect(Object.keys(archive)).toEqual(['My-course/README.md'])
  expect(read('site/index.html')).toContain('content="workshops/My-course.zip"')
  await expect(
    exportCommand(['other', '--workshop', 'dist'], inRoot('dist'), root),
  ).rejects.toThrow('It has no Markdown file')
})

import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { slowTestFiles } from '../../tools/test-run/tiers.ts'

const root = path.resolve(import.meta.dirname, '../../..')
const controllers = 'src/engine/control-plane/controllers'

function runsController(file: string): boolean {
  if (!fs.existsSync(path.join(root, file))) return false
  const text = fs.readFileSync(path.join(root, file), 'utf8')
  return text.includes("from './controller'") && /controllerFixture\([^)]/.test(text)
}

it("each controller's directory has a quick test that passes it to controllerFixture", () => {
  const files = fs
    .readdirSync(path.join(root, controllers), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name !== 'testing')
    .map(({ name }) => `${controllers}/${name}/controller.test.ts`)
  expect(files).not.toEqual([])
  expect(
    files.filter((file) => slowTestFiles.includes(file) || !runsController(file)),
    'See "Adding a controller" in docs/develop/extending-the-cluster.md',
  ).toEqual([])
})

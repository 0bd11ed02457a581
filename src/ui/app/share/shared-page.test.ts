import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { parseRun } from '#engine/lab/runs/run-file'
import { decodeRunHash } from '../../runs/link'
import { parseSharedPage } from '../../runs/shared-page'

it('opens a link of format 1', async () => {
  const file = path.join(import.meta.dirname, '../testdata/stored/link-1.txt')
  const text = await decodeRunHash(fs.readFileSync(file, 'utf8').trim())
  const parsed = parseRun(text ?? '')
  if (!parsed.ok) throw new Error('the link does not open')
  expect(parsed.run.objects).toHaveLength(2)
  const { note, texts } = parseSharedPage(parsed.run)
  expect(note).toBe("Find out why web isn't reachable.")
  expect(texts.map(({ name }) => name)).toEqual(['web.yaml'])
  const views = ['ownership', 'traffic', 'app', 'machines', undefined].map(
    (arrangement) => parseSharedPage({ ...parsed.run, page: { arrangement } }).arrangement,
  )
  expect(views).toEqual(['app', 'app', 'app', 'machines', 'machines'])
})

import type * as monaco from 'monaco-editor/editor'
import { describe, expect, it } from 'vitest'
import { simplifyMarker, withClosestCorrections } from './corrections'

type Provider = monaco.languages.CodeActionProvider
type ProviderArgs = Parameters<Provider['provideCodeActions']>

async function quickFixTitles(word: string, titles: readonly string[]): Promise<readonly string[]> {
  const actions = titles.map((title) => ({
    title,
    edit: { edits: [{ textEdit: { text: title } }] },
  }))
  const rewrite = {
    title: 'Convert to block style',
    edit: { edits: [{ textEdit: { text: 'x' } }] },
  }
  const provider = { provideCodeActions: () => ({ actions: [rewrite, ...actions], dispose() {} }) }
  const args = [
    { getValueInRange: () => word, isDisposed: () => false },
    {},
    { markers: [{}] },
    {},
  ] as unknown as ProviderArgs
  const list = await withClosestCorrections(provider as unknown as Provider).provideCodeActions(
    ...args,
  )
  return list?.actions.map(({ title }) => title) ?? []
}

describe('quick fixes', () => {
  const fields = ['args', 'command', 'env', 'image', 'name', 'ports', 'stdin', 'tty']
  it('offer only the fields that resemble the misspelled word', async () => {
    expect(await quickFixTitles('portz', fields)).toEqual(['ports'])
    expect(await quickFixTitles('img', fields)).toEqual([])
  })

  it('offer every value, closest first, when there are only a few', async () => {
    const values = ['IfNotPresent', 'Always', 'Never']
    expect(await quickFixTitles('allways', values)).toEqual(['Always', 'Never', 'IfNotPresent'])
  })
})

it('an unknown-field marker names the type that lacks the field', () => {
  const marker = { message: 'Property portz is not allowed.', source: 'yaml-schema: Container' }
  expect(simplifyMarker({ ...marker, code: '513' } as monaco.editor.IMarkerData)).toMatchObject({
    message: 'Container has no field "portz".',
    source: undefined,
  })
})

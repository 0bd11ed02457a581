import type * as monaco from 'monaco-editor/editor'
import { describe, expect, it } from 'vitest'
import { likeliest, plainMarker } from './corrections'

type Provider = monaco.languages.CodeActionProvider
type Asked = Parameters<Provider['provideCodeActions']>

async function offered(word: string, titles: readonly string[]): Promise<readonly string[]> {
  const actions = titles.map((title) => ({
    title,
    edit: { edits: [{ textEdit: { text: title } }] },
  }))
  const rewrite = {
    title: 'Convert to block style',
    edit: { edits: [{ textEdit: { text: 'x' } }] },
  }
  const provider = { provideCodeActions: () => ({ actions: [rewrite, ...actions], dispose() {} }) }
  const asked = [{ getValueInRange: () => word }, {}, { markers: [{}] }, {}] as unknown as Asked
  const list = await likeliest(provider as unknown as Provider).provideCodeActions(...asked)
  return list?.actions.map(({ title }) => title) ?? []
}

describe('quick fixes', () => {
  const fields = ['args', 'command', 'env', 'image', 'name', 'ports', 'stdin', 'tty']
  it('offer only the fields that resemble the misspelled word', async () => {
    expect(await offered('portz', fields)).toEqual(['ports'])
    expect(await offered('img', fields)).toEqual([])
  })

  it('offer every value, closest first, when there are only a few', async () => {
    const values = ['IfNotPresent', 'Always', 'Never']
    expect(await offered('allways', values)).toEqual(['Always', 'Never', 'IfNotPresent'])
  })
})

it('an unknown-field marker names the type that lacks the field', () => {
  const marker = { message: 'Property portz is not allowed.', source: 'yaml-schema: Container' }
  expect(plainMarker({ ...marker, code: '513' } as monaco.editor.IMarkerData)).toMatchObject({
    message: 'Container has no field "portz".',
    source: undefined,
  })
})

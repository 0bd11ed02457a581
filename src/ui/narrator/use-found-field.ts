import { useEffect, useState } from 'react'
import { useSession } from '../session/owners/contexts'
import type { CallOrigin, FoundField } from '../session/owners/features'
import { editorLinkOf } from '../session/work/editor-link'

/** Finds an object's field in the editor, and again after each edit. Undefined if no file has it. */
export function useFoundField(origin: CallOrigin | undefined): FoundField | undefined {
  const session = useSession()
  const key = origin && JSON.stringify(origin)
  const [found, setFound] = useState<{ key: string; field: FoundField | undefined }>()
  useEffect(() => {
    if (!key) return
    const { editor } = session.page.features
    const find = () =>
      void editor?.findOrigin(JSON.parse(key)).then((field) => setFound({ key, field }))
    find()
    return editorLinkOf(session).drafts.subscribe(find)
  }, [session, key])
  return found?.key === key ? found?.field : undefined
}

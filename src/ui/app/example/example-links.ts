// Starts the example of a link, or the one from before a reload. Its code loads only then.
import { useEffect } from 'react'
import { parseExampleLink } from '../../base/sharing/example-link'
import { usePage } from '../../session/owners/contexts'
import { waitFor } from '../../session/sources/wait-for'
import { storedExampleText } from '../../session/teaching/open-example'
import { lessonStore } from '../../session/teaching/open-lesson'

export function useExampleLinks(): void {
  const page = usePage()
  useEffect(() => {
    const readFragment = () => {
      const { hash, pathname, search } = location
      const link = parseExampleLink(hash)
      if (!link) return false
      history.replaceState(history.state, '', pathname + search)
      // The lesson from before a reload may turn out to be a challenge or an exam.
      const lesson = lessonStore(page)
      void waitFor([lesson], () => !lesson.getState().restoring).then(() =>
        page.features.playExample?.(link),
      )
      return true
    }
    if (!readFragment() && storedExampleText() !== null)
      void import('./play-example').then(({ continueExample }) => continueExample(page))
    addEventListener('hashchange', readFragment)
    return () => removeEventListener('hashchange', readFragment)
  }, [])
}

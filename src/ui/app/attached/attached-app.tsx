import { Suspense, useEffect } from 'react'
import { ErrorBoundary } from '../../base/loading/error-boundary'
import { lazyComponent } from '../../base/loading/lazy-component'
import { ReviewLayer } from '../../review/review-layer'
import type { AttachedSession } from '../../session/attached/session'
import { PageProvider } from '../../session/owners/page-provider'
import { useValue } from '../../session/sources/hooks'
import { storyStore } from '../../session/teaching/story-state'
import { usePresenterAttribute } from '../../session/view/presenter-mode'
import { useThemeAttribute } from '../../session/view/theme'
import { AppShell } from '../shell'
import { Banner } from './banner'
import { LinkScreen } from './link-screen'

const StoryDriver = lazyComponent(() => import('../../explain-panel/story-driver'))

interface Props {
  readonly session: AttachedSession
}

/** The root component of the page on a real cluster. */
export function AttachedApp({ session }: Props) {
  const isExpired = useValue(session.connection.health).state === 'wrongToken'
  useEffect(() => {
    if (isExpired) session.close()
  }, [session, isExpired])
  if (isExpired) return <LinkScreen state="wrongToken" />
  return (
    <PageProvider page={session.page}>
      <ClusterPage session={session} />
    </PageProvider>
  )
}

/** The banner is outside the page's error boundary, so that it names the context even after a crash. */
function ClusterPage({ session }: Props) {
  useThemeAttribute()
  usePresenterAttribute()
  const isStoryOpen = storyStore.use((state) => state.request !== undefined)
  useEffect(() => {
    document.title = `${session.attachment.context} · Real cluster · Kubarium`
  }, [session])
  return (
    <>
      <div className="flex h-full flex-col">
        <Banner session={session} />
        <div className="min-h-0 flex-1">
          <ErrorBoundary what="The page">
            <AppShell />
          </ErrorBoundary>
        </div>
      </div>
      <ErrorBoundary what="The review">
        <ReviewLayer attachment={session.attachment} />
      </ErrorBoundary>
      <Suspense>{isStoryOpen && <StoryDriver />}</Suspense>
    </>
  )
}

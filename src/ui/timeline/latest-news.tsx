import { textAt } from '../../lab/explanations/caption'
import { Unbroken } from '../base/unbroken'
import { NewsButtons, useNews } from '../commands/news'
import { NoticeText } from '../commands/notice-line'
import { useSession } from '../session/owners/contexts'
import { useValue } from '../session/sources/hooks'
import { spoilersStore } from '../session/teaching/spoilers'
import { NextTimer } from './next-timer'

/** A longer caption needs both lines of the bar, which leaves none for the next timer. */
const ONE_LINE_CHARACTERS = 90

/** The latest caption, or a notice in its place, with the cluster's next timer below it. */
export function LatestNews() {
  const news = useNews()
  const { latest, showsNotice, now } = news
  const isQuestionOpen = spoilersStore.use((state) => state.isQuestionOpen)
  const isPaused = useValue(useSession().lab)?.speed === 0
  const text = latest ? textAt(latest, now) : ''
  const countsDown = latest?.ahead !== undefined && latest.ahead.endMicros > now
  return (
    <div className="flex min-w-0 flex-1 items-center gap-2 text-[13px] leading-[17px] max-[719px]:contents">
      <div className="min-w-0 flex-1 max-[719px]:basis-full">
        <NoticeText isHidden={!showsNotice} />
        {latest && !showsNotice && (
          <p className="font-semibold wrap-anywhere" data-testid="latest-caption">
            <Unbroken text={text} />
          </p>
        )}
        {isQuestionOpen && isPaused && !showsNotice && (
          <p className="font-semibold">The clock waits for your prediction.</p>
        )}
        {!countsDown && text.length <= ONE_LINE_CHARACTERS && <NextTimer />}
      </div>
      <NewsButtons news={news} />
    </div>
  )
}

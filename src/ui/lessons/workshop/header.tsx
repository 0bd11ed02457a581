import { ChevronDown, Ellipsis } from 'lucide-react'
import { Suspense, useState } from 'react'
import { workshopSpec } from '#teaching/workshops/format/read-workshop'
import { findScenarios } from '#teaching/workshops/format/scenario'
import { MenuButton, type MenuGroups } from '../../base/controls/menu-button'
import { lazyComponent } from '../../base/loading/lazy-component'
import { restartRun } from '../../session/runs/switch-run'
import { workshopProgressOf } from '../../session/teaching/open-workshop'
import { notify } from '../../session/view/ui-state'
import { useReading } from './reading'
import { exitWorkshop, startWorkshop } from './start'
import { loadFiles } from './stored-files'

const ReportDialog = lazyComponent(() => import('./report-dialog'))

const buttonClass = 'btn btn-quiet shrink-0 gap-0.5 px-1.5 font-normal text-muted'

/** The workshop's title, its contents and its menu. */
export function Header({ page }: { readonly page: number }) {
  const { run, workshop, goTo } = useReading()
  const [hasReport, setHasReport] = useState(false)
  const { pages, preset: own, workers } = workshop
  const contents = (): MenuGroups => [
    pages.map(({ title }, index) => {
      const isPassed = workshopProgressOf(run.page)?.passed?.includes(index)
      const label = `${index + 1}. ${title}${isPassed ? ' (passed)' : ''}`
      return { id: `page-${index}`, label, pressed: index === page, run: () => goTo(index) }
    }),
  ]
  const restart = async (preset: string) => {
    await restartRun(run, workshopSpec({ preset, workers: preset === own ? workers : undefined }))
    notify(run.page, 'Restarted with the original files. Your earlier cluster stays in Runs.')
  }
  const chooseScenario = async () => {
    const { id, url } = workshopProgressOf(run.page)!
    await startWorkshop(run.page, (await loadFiles(run.page, id)) ?? workshop, {
      url,
      isStored: true,
    })
  }
  const options = (): MenuGroups => [
    [{ id: 'report', label: 'Check workshop…', run: () => setHasReport(true) }],
    [...new Set([own, 'minikube', 'kind', 'killercoda'])].map((preset) => ({
      id: preset,
      label: `Restart on ${preset}`,
      run: () => restart(preset),
    })),
    [
      ...(findScenarios(workshop).length > 1
        ? [{ id: 'scenarios', label: 'Choose scenario…', run: chooseScenario }]
        : []),
      { id: 'exit', label: 'Exit workshop', run: () => exitWorkshop(run.page) },
    ],
  ]
  const position = `${page + 1} of ${pages.length}`
  return (
    <div className="flex shrink-0 items-center py-1 pr-2 pl-4 text-[13px] text-muted">
      <p className="flex-1 truncate">{workshop.title}</p>
      {pages.length > 1 && (
        <MenuButton
          label={`Page ${position}. Contents`}
          groups={contents}
          className={buttonClass}
          testId="workshop-contents"
        >
          Page {position} <ChevronDown size={14} aria-hidden />
        </MenuButton>
      )}
      <MenuButton
        label="Workshop menu"
        groups={options}
        className={buttonClass}
        testId="workshop-menu"
      >
        <Ellipsis size={16} aria-hidden />
      </MenuButton>
      <Suspense>
        {hasReport && <ReportDialog workshop={workshop} onClose={() => setHasReport(false)} />}
      </Suspense>
    </div>
  )
}

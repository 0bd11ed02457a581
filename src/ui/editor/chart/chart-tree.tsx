import { ChevronRight, FileText } from 'lucide-react'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { Button } from 'react-aria-components/Button'
import { type Key, Tree, TreeItem, TreeItemContent } from 'react-aria-components/Tree'
import type { LeftOutFile } from '#engine/import-export/app/left-out'
import type { HomeChart } from '#engine/lab/inspections/charts'
import { formatCount } from '../../base/words'
import { usePage, useSession } from '../../session/owners/contexts'
import { requestEditorAction } from '../editor-commands'
import { FileNote } from '../notes/file-notes'
import { directoryOf } from '../tabs/tab-storage'
import { activeTab, findTab, tabsStore } from '../tabs/tabs'
import { openChartFile } from './chart-tabs'
import { chartsStore } from './charts'
import './chart.css'

/** The charts and apps in the home directory, as a collapsible file tree above the editor. */
export default function ChartTree() {
  const page = usePage()
  const session = useSession()
  const { charts = [], section, latest } = chartsStore.use()
  const isTreeOpen = section === 'files'
  const current = tabsStore.use((state) =>
    directoryOf(activeTab(state)) ? activeTab(state).name : '',
  )
  const apps = charts.filter(({ app }) => app).length
  const title = apps === 0 ? 'Chart files' : apps === charts.length ? 'App files' : 'Files'
  const openFile = async (path: string) => {
    if (!(await openChartFile(session, charts, path))) return
    if (findTab(page, path)?.chart) chartsStore(page.run).setState({ section: 'rendered' })
    requestEditorAction(page, 'focus')
  }
  return (
    <div className="flex max-h-[50%] shrink-0 flex-col border-b border-line">
      <button
        type="button"
        className="chart-heading"
        aria-expanded={isTreeOpen}
        title={current || undefined}
        onClick={() =>
          chartsStore(page.run).setState({ section: isTreeOpen ? 'rendered' : 'files' })
        }
        data-testid="chart-files"
      >
        <ChevronRight size={14} aria-hidden />
        {title} <span>{current || charts.map(({ path }) => path).join(', ')}</span>
      </button>
      {isTreeOpen && <Files label={title} charts={charts} current={current} onOpen={openFile} />}
      {isTreeOpen && latest && (!current || current.startsWith(`${latest.path}/`)) && (
        <LeftOut key={latest.path} app={latest.path} files={latest.leftOut} />
      )}
    </div>
  )
}

const LEFT_OUT_SHOWN_MAX = 200

function LeftOut({ app, files }: { readonly app: string; readonly files: readonly LeftOutFile[] }) {
  const [isOpen, setIsOpen] = useState(files[0]?.isMissed ?? false)
  if (files.length === 0) return null
  return (
    <>
      <button
        type="button"
        className="chart-heading border-t border-line"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
        data-testid="left-out"
      >
        <ChevronRight size={14} aria-hidden />
        Left out <span>{`${formatCount(files.length, 'file')} of ${app}`}</span>
      </button>
      {isOpen && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
        <ul className="left-out" aria-label="Left out" tabIndex={0}>
          {files.slice(0, LEFT_OUT_SHOWN_MAX).map(({ path, reason }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes
            <li key={index}>
              <span translate="no">{path}</span> <i>{reason}</i>
            </li>
          ))}
          {files.length > LEFT_OUT_SHOWN_MAX && <li>{files.length - LEFT_OUT_SHOWN_MAX} more</li>}
        </ul>
      )}
    </>
  )
}

interface FilesProps {
  readonly label: string
  readonly charts: readonly HomeChart[]
  /** The path of the active tab. Empty unless it is in the tree. */
  readonly current: string
  onOpen(path: string): void
}

/** An item's key is its path, which ends in a slash for a directory. */
function Files({ label, charts, current, onOpen }: FilesProps) {
  const tree = useRef<HTMLDivElement>(null)
  const [expanded, setExpanded] = useState(new Set<Key>())
  const revealed = current || `${charts[0]?.path}/`
  useEffect(() => {
    const parents = [...revealed.matchAll(/\//g)].map(({ index }) => revealed.slice(0, index + 1))
    setExpanded((old) => new Set([...old, ...parents]))
    requestAnimationFrame(() =>
      tree.current?.querySelector('[data-current]')?.scrollIntoView({ block: 'nearest' }),
    )
  }, [revealed])
  const items = useMemo(
    () => charts.map(({ path, files }) => item({ parent: '', name: `${path}/`, files }, current)),
    [charts, current],
  )
  const onAction = (key: Key) => {
    const next = new Set(expanded)
    if (String(key).endsWith('/')) setExpanded(next.delete(key) ? next : next.add(key))
    else onOpen(String(key))
  }
  return (
    <Tree
      ref={tree}
      aria-label={label}
      className="chart-tree"
      expandedKeys={expanded}
      onExpandedChange={setExpanded}
      onAction={onAction}
    >
      {items}
    </Tree>
  )
}

interface Entry extends Pick<HomeChart, 'files'> {
  readonly parent: string
  readonly name: string
}

function item({ parent, name, files: candidates }: Entry, current: string): ReactNode {
  const id = parent + name
  const label = name.replace(/\/$/, '')
  const files = label === name ? [] : candidates.filter(({ path }) => path.startsWith(id))
  const children = [...new Set(files.map(({ path }) => path.slice(id.length).replace(/\/.*/, '/')))]
  children.sort((a, b) => Number(b.endsWith('/')) - Number(a.endsWith('/')) || a.localeCompare(b))
  return (
    <TreeItem key={id} id={id} textValue={label} data-current={id === current || undefined}>
      <TreeItemContent>
        {label === name ? (
          <FileText size={14} aria-hidden />
        ) : (
          <Button slot="chevron">
            <ChevronRight size={14} aria-hidden />
          </Button>
        )}
        <span className="truncate">{label}</span>
        <FileNote path={id} />
      </TreeItemContent>
      {children.map((child) => item({ parent: id, name: child, files }, current))}
    </TreeItem>
  )
}

import { ChevronRight, Ellipsis } from 'lucide-react'
import { memo, useMemo } from 'react'
import { Button } from 'react-aria-components/Button'
import { Collection } from 'react-aria-components/Collection'
import { Tree, TreeItem, TreeItemContent } from 'react-aria-components/Tree'
import { ListLayout, Virtualizer } from 'react-aria-components/Virtualizer'
import { MarkChip } from '../marks/mark'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { sameSubject } from '../session/subject'
import { select, uiStore } from '../session/view/ui-state'
import { openContextMenu, openMenuAt } from './open-menu'
import { treeStore } from './tables-state'
import type { Branch } from './tree-model'

const ROW_HEIGHT = 32

/**
 * The cluster as a tree. Arrow keys expand, collapse and move; Enter opens the focused row's menu.
 */
export const ClusterTree = memo(function ClusterTree({
  branches,
}: {
  readonly branches: readonly Branch[]
}) {
  const page = usePage()
  const expanded = treeStore.use((state) => state.expanded)
  const expand = treeStore.use((state) => state.expand)
  const byId = useMemo(() => indexById(branches), [branches])
  const selection = uiStore.use((state) => state.selection)
  const selected = useMemo(() => {
    if (!selection) return []
    const all = [...byId.values()]
    return all.filter(({ subject }) => sameSubject(subject, selection)).map(({ id }) => id)
  }, [byId, selection])
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only delegates for its interactive rows
    <div
      className="flex min-h-0 flex-1 flex-col"
      onContextMenu={(event) => openContextMenu(page, event, (id) => byId.get(id)?.subject)}
    >
      <Virtualizer
        shouldObserveItemSize
        layout={ListLayout}
        layoutOptions={{ estimatedRowHeight: ROW_HEIGHT, padding: 6 }}
      >
        <Tree
          aria-label="The cluster as a tree"
          items={branches}
          expandedKeys={expanded}
          onExpandedChange={(keys) => expand([...keys].map(String))}
          selectionMode="single"
          selectionBehavior="replace"
          selectedKeys={selected}
          onSelectionChange={(keys) => {
            if (keys !== 'all') select(page, byId.get(String([...keys][0] ?? ''))?.subject)
          }}
          onAction={(key) =>
            openMenuAt(page, byId.get(String(key))?.subject, document.activeElement)
          }
          className="tables-list"
          data-testid="tree"
        >
          {(branch) => renderBranch(page, branch)}
        </Tree>
      </Virtualizer>
    </div>
  )
})

function indexById(branches: readonly Branch[], into = new Map<string, Branch>()) {
  for (const branch of branches) {
    into.set(branch.id, branch)
    indexById(branch.children, into)
  }
  return into
}

function renderBranch(page: Page, branch: Branch) {
  const { id, title, detail, marks = [], size, subject, children } = branch
  const textValue = [title, ...marks.map((mark) => mark.word), detail].filter(Boolean).join(', ')
  return (
    <TreeItem id={id} textValue={textValue} hasChildItems={size > 0} className="option tables-row">
      <TreeItemContent>
        {({ level, hasChildItems, isExpanded }) => (
          <div className="flex w-full min-w-0 items-center gap-2" style={indent(level)}>
            {hasChildItems ? (
              <Button slot="chevron" className="grid size-5 shrink-0 place-items-center rounded">
                <ChevronRight
                  size={14}
                  aria-hidden
                  className={isExpanded ? 'rotate-90 transition-transform' : 'transition-transform'}
                />
              </Button>
            ) : (
              <span className="size-5 shrink-0" />
            )}
            <div className="flex min-w-0 flex-wrap items-center gap-x-2 py-1 wrap-anywhere">
              <span className={subject ? 'font-medium' : 'font-semibold'}>{title}</span>
              {marks.map((mark) => (
                <MarkChip key={mark.word} mark={mark} />
              ))}
              <span className="text-[13px] text-muted">{detail}</span>
            </div>
            {subject && (
              <Button
                className="btn btn-quiet size-6 shrink-0 px-0 ml-auto"
                aria-label={`Actions for ${title}`}
                onPress={({ target }) => openMenuAt(page, subject, target)}
              >
                <Ellipsis size={15} aria-hidden />
              </Button>
            )}
          </div>
        )}
      </TreeItemContent>
      <Collection items={children.length > 0 || size === 0 ? children : placeholderChildren(id)}>
        {(branch) => renderBranch(page, branch)}
      </Collection>
    </TreeItem>
  )
}

/**
 * Returns a hidden placeholder child for a collapsed branch, because React Aria expands an item by
 * keyboard only if it has children.
 */
function placeholderChildren(id: string): readonly Branch[] {
  return [{ id: `${id}>closed`, title: 'Closed', size: 0, children: [] }]
}

function indent(level: number) {
  return { paddingLeft: `calc(${level - 1} * min(20px, 3vw))` }
}

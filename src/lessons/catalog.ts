// The built-in courses. Vite bundles every file `courses/COURSE/NN-ID.md` into this module, so the
// page must import it lazily.

export interface CatalogLesson {
  /** The file's name without its number and extension, as in `#lesson=quorum`. */
  readonly id: string
  readonly courseId: string
  readonly title: string
  /** The file's path in the repository. */
  readonly path: string
  /** The Markdown, for `parseLesson`. */
  readonly text: string
}

export interface Course {
  readonly id: string
  readonly title: string
  readonly lessons: readonly CatalogLesson[]
}

const courseTitles: { readonly [id: string]: string } = {
  basics: 'The basics of the architecture',
  workloads: 'Workloads',
  network: 'Network',
  storage: 'Storage',
  security: 'Security',
  operations: 'Operations',
  'fix-it': 'Fix it',
}

const files = import.meta.glob<string>('./courses/*/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})

function toCatalogLesson([file, text]: readonly [string, string]): CatalogLesson {
  const [, , courseId = '', name = ''] = file.split('/')
  const id = name.replace(/^\d+-|\.md$/g, '')
  const title = /^# +(.+)/m.exec(text)?.[1]?.replaceAll('`', '').trim() ?? id
  return { id, courseId, title, path: `src/lessons/${file.slice('./'.length)}`, text }
}

const lessonsByPath: readonly CatalogLesson[] = Object.entries(files)
  .toSorted(([a], [b]) => (a < b ? -1 : 1))
  .map(toCatalogLesson)

export const courses: readonly Course[] = Object.entries(courseTitles)
  .map(([id, title]) => ({
    id,
    title,
    lessons: lessonsByPath.filter(({ courseId }) => courseId === id),
  }))
  .filter(({ lessons }) => lessons.length > 0)

/** The lessons of the page "How Kubernetes works". They belong to no course. */
export const stories = lessonsByPath.filter(({ courseId }) => courseId === 'stories')

/** All built-in lessons and challenges in the order of the courses, and then the stories. */
export const builtInLessons: readonly CatalogLesson[] = [
  ...courses.flatMap(({ lessons }) => lessons),
  ...stories,
]

/** Undefined if no built-in lesson has that id. */
export function findLesson(id: string): CatalogLesson | undefined {
  return builtInLessons.find((lesson) => lesson.id === id)
}

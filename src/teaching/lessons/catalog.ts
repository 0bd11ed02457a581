// The index of the built-in courses, which Vite builds from the files `courses/COURSE/NN-ID.md`.
import { type LessonEntry, type LoadedLessonFile, toLessonFile } from './lesson-file'

export interface CatalogLesson extends LoadedLessonFile {
  /** The file's name without its number and extension, as in `#lesson=quorum`. */
  readonly id: string
  readonly courseId: string
  /** The file's path in the repository. */
  readonly path: string
}

export interface Course {
  readonly id: string
  /** What the course consists of. Learn lists challenges and exams as practice. */
  readonly kind: 'lesson' | 'challenge' | 'exam'
  readonly title: string
  /** One sentence about what the learner does. */
  readonly summary: string
  readonly lessons: readonly CatalogLesson[]
}

/** In the suggested order. Each id names a directory of `courses`. */
const titles = {
  basics: 'The basics of the architecture',
  manifests: 'Writing manifests',
  debugging: 'Debugging',
  workloads: 'Workloads',
  network: 'Network',
  storage: 'Storage',
  packaging: 'Packaging',
  security: 'Security',
  operations: 'Operations',
  outages: 'Outages',
  extending: 'Extending Kubernetes',
  'fix-it': 'Fix it',
  exams: 'Practice exams',
}

const summaries: typeof titles = {
  basics: 'See what each part of a cluster does, and how it fails.',
  manifests: 'Build an app, then write your own pods and Services.',
  debugging: 'Find out why a pod, a request or a node fails.',
  workloads: 'Roll out, configure, place and scale your apps.',
  network: 'Find Services by name, let traffic in, and limit who can connect.',
  storage: 'Keep data when its pod is replaced.',
  packaging: 'Reuse one set of manifests with Kustomize and Helm.',
  security: 'Limit what users and pods can do, and protect Secrets.',
  operations: 'Maintain, upgrade and restore the cluster itself.',
  outages: 'Replay real outages, find their causes, and prevent them.',
  extending: 'Write your own kind, controller, operator and scheduler.',
  'fix-it': 'Find and repair the fault in a broken cluster.',
  exams: 'Solve tasks within a time limit, then review your score.',
}

// With a type argument, Vitest would cache this module and miss a new file.
const files: Record<string, LessonEntry> = import.meta.glob('./courses/*/*.md', {
  query: '?entry',
  import: 'default',
  eager: true,
})

function toCatalogLesson([file, entry]: readonly [string, LessonEntry]): CatalogLesson {
  const [, , courseId = '', name = ''] = file.split('/')
  const id = name.replace(/^\d+-|\.md$/g, '')
  return {
    ...toLessonFile(entry),
    id,
    courseId,
    path: `src/teaching/lessons/${file.slice('./'.length)}`,
  }
}

const lessonsByPath: readonly CatalogLesson[] = Object.entries(files)
  .toSorted(([a], [b]) => (a < b ? -1 : 1))
  .map(toCatalogLesson)

export const courses: readonly Course[] = (Object.keys(titles) as (keyof typeof titles)[])
  .map<Course>((id) => ({
    id,
    kind: id === 'fix-it' ? 'challenge' : id === 'exams' ? 'exam' : 'lesson',
    title: titles[id],
    summary: summaries[id],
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

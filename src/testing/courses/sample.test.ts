import template from '../../ui/lessons/test/template.md?raw'
import { loadedLessons } from './lesson-texts'
import { testLessons } from './play-built-in'

const pods = loadedLessons.find(({ id }) => id === 'pods')!

// The slow tier plays the lessons with seed 1.
testLessons([pods, { path: 'template.md', text: template }], 2)

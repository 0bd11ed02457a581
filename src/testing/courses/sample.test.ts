import { findLesson } from '../../lessons/catalog'
import template from '../../ui/lessons/test/template.md?raw'
import { testLessons } from './play-built-in'

// The slow tier plays the lessons with seed 1.
testLessons([findLesson('pods')!, { path: 'template.md', text: template }], 2)

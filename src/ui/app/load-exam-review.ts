/**
 * Loads the code that the page needs once an exam has ended. By then the files may be unavailable:
 * Moodle withholds a package's files after the activity's closing time.
 */
export async function loadExamReview(): Promise<void> {
  // A part that throws reports that when the page renders it.
  await Promise.allSettled([
    import('../lessons/lesson-panel'),
    import('../lessons/exam/exam-review'),
    import('../lessons/homework/homework-dialogs'),
    import('../base/controls/menu-list'),
    import('./dialog-layer'),
    import('../editor/editor-tabs'),
    import('../stage/machines-stage'),
    import('../stage/overview/overview'),
    import('../stage/overview/overview-minimap'),
    import('../stage/cards/entry-cards'),
    import('../stage/surface/item-controls'),
    import('../narrator/manifest-offer'),
    import('../stage/requests/request-marks'),
    import('../stage/load/autoscaler-chip'),
    import('../stage/app/app-stage'),
    import('../kinds/built-in-kinds'),
    import('../timeline/timeline'),
    import('../inspector/inspector'),
    import('../lessons/sheet/lesson-sheet'),
  ])
}

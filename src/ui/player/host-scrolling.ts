/**
 * Keeps the wheel and vertical swipes from React Flow, which would cancel the host page's scrolling.
 * Dragging, pinching and Ctrl with the wheel still move the stage.
 */
export function leaveScrollingToHost(): void {
  const options = { capture: true, passive: true }
  let start: Touch | undefined
  let isVertical: boolean | undefined
  const onStart = ({ touches }: TouchEvent) => {
    start = touches.length === 1 ? touches[0] : undefined
    isVertical = undefined
  }
  const onMove = (event: TouchEvent) => {
    const touch = event.touches[0]
    if (!start || !touch) return
    isVertical ??=
      Math.abs(touch.clientY - start.clientY) >= Math.abs(touch.clientX - start.clientX)
    if (isVertical) event.stopPropagation()
  }
  addEventListener('wheel', (event) => event.ctrlKey || event.stopPropagation(), options)
  addEventListener('touchstart', onStart, options)
  addEventListener('touchmove', onMove, options)
}

/**
 * Runs in the browser. Sets `data-agent-hidden` on the outermost elements that a visitor can't see, with the value
 * `folded` if a visible control opens them. Content that waits to fade in counts as visible.
 *
 * The helpers are methods, because the bundler would wrap named functions in a helper that the page doesn't have.
 */
export function markHidden(maxElements: number): void {
  const FADES_IN =
    '[data-aos], [data-sal], [data-sr-id], [data-w-id], .wow, .elementor-invisible, [class*=reveal], [class*=animat], [class*=fade-], [class*=fadeIn]';
  const TARGETS = ['aria-controls', 'data-target', 'data-bs-target', 'href'];
  const controls = new Map<string, Element>();
  const marks = new Map<Element, string>();
  let left = maxElements;

  const page = {
    isShown(element: Element | null): element is Element {
      return element?.checkVisibility({ visibilityProperty: true }) ?? false;
    },

    isHidden(element: Element): boolean {
      const style = getComputedStyle(element);
      if (style.display === 'none') return true;
      if (style.visibility !== 'visible')
        return (
          !element.matches(FADES_IN) &&
          getComputedStyle(element.parentElement ?? element).visibility ===
            'visible'
        );
      if (
        /hidden|clip/.test(style.overflowY) &&
        !/^(inline|contents)$/.test(style.display) &&
        element.clientHeight === 0 &&
        element.checkVisibility()
      )
        return true;
      if (style.opacity !== '0') return false;
      const isAnimated =
        element.matches(FADES_IN) ||
        style.animationName !== 'none' ||
        style.transform !== 'none' ||
        /[1-9]/.test(style.transitionDuration);
      // Tooltips and switched-off icons have transitions too.
      return (
        !isAnimated ||
        style.position === 'absolute' ||
        element.matches('svg, i') ||
        element.textContent?.trim().length === 1
      );
    },

    findControl(element: Element): Element | undefined {
      const label = document.getElementById(
        element.getAttribute('aria-labelledby') ?? '',
      );
      return page.isShown(label) && !element.contains(label)
        ? label
        : controls.get(element.id);
    },

    isFolded(element: Element): boolean {
      if (page.findControl(element) || element.matches('[hidden=until-found]'))
        return true;
      const { parentElement: parent } = element;
      if (parent?.childElementCount === 1 && parent.clientHeight === 0)
        return page.isFolded(parent);
      const before = element.previousElementSibling;
      // A hidden item after a visible one of its kind is retired, not an answer.
      if (
        !page.isShown(before) ||
        (before.tagName === element.tagName &&
          before.classList.length > 0 &&
          [...before.classList].every(name => element.classList.contains(name)))
      )
        return false;
      return (
        before.matches(
          'summary, [aria-expanded=false], :has(> [aria-expanded=false])',
        ) ||
        (!element.matches('svg, i, img, span') &&
          /faq|accordion|answer|collapsible/i.test(
            `${element.className} ${before.className} ${parent?.className}`,
          ))
      );
    },

    visit(element: Element): void {
      if (--left < 0) return;
      if (page.isHidden(element)) {
        const isFolded = page.isFolded(element);
        marks.set(element, isFolded ? 'folded' : '');
        if (!isFolded) return;
      }
      if (element.matches('svg')) return;
      if (element.matches('[role=tabpanel], .tab-pane'))
        element.setAttribute(
          'data-agent-tab',
          page.findControl(element)?.textContent?.trim().slice(0, 80) ?? '',
        );
      for (const child of element.shadowRoot?.children ?? []) page.visit(child);
      for (const child of element.children) page.visit(child);
    },
  };

  for (const control of document.querySelectorAll(
    '[aria-controls], [data-target], [data-bs-target], [href^="#"]:is([role=tab], [data-toggle], [data-bs-toggle], [class*=tabs] *)',
  )) {
    if (!page.isShown(control)) continue;
    for (const name of TARGETS)
      for (const id of control.getAttribute(name)?.match(/[^\s#]+/g) ?? [])
        controls.set(id, control);
  }
  for (const child of document.body.children) page.visit(child);
  for (const [element, value] of marks)
    element.setAttribute('data-agent-hidden', value);
}

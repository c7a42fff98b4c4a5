/// The JavaScript that plays a story (the events of one run) in the HTML of `StoryDrawing`.
///
/// It has no cluster logic. For each moment, the embedded JSON has a weight (its relative display time) and cues. A cue
/// is `[part, trait, value]`, and sets one property of one element of the picture.
///
/// In `Player`, `at` is the index of the current moment. `go` applies the cues up to a moment, `tell` updates the
/// clock, the caption and the lists, and `wait` schedules the next moment. A `look` is the display time for a weight of
/// 1.
enum StoryScript {
    static let script = PageScript(
        #"""
        (() => {
        'use strict';

        // In ms at normal speed: the display time for a weight of 1, and the maximum length of a story.
        const LONGEST_LOOK = 330, SHORTEST_LOOK = 40, LONGEST_STORY = 120000;

        class Player {
          constructor(story) {
            const find = selector => story.querySelector(selector);
            const reel = JSON.parse(find('script').textContent);
            this.story = story;
            this.cues = reel.cues;
            this.weights = reel.weights;
            this.parts = new Map([...story.querySelectorAll('[data-part]')].map(part => [part.dataset.part, part]));
            this.list = find('.moments');
            this.moments = [...this.list.children];
            this.chapters = [...story.querySelectorAll('.chapters a')];
            this.clock = find('.clock');
            this.caption = find('.caption');
            this.slider = find('.controls input');
            this.speed = find('.controls select');
            this.button = find('.play');
            this.at = 0;
            this.timer = null;
            this.listen();
            this.tell();
            find('.controls').hidden = false;
          }

          listen() {
            this.button.addEventListener('click', () => this.toggle());
            this.story.querySelector('.back').addEventListener('click', () => this.step(-1));
            this.story.querySelector('.next').addEventListener('click', () => this.step(1));
            this.slider.addEventListener('input', () => this.go(Number(this.slider.value)));
            this.speed.addEventListener('change', () => { if (this.timer) this.wait(); });
            this.story.addEventListener('click', event => this.follow(event));
          }

          // Moments

          go(moment) {
            const target = Math.min(Math.max(moment, 0), this.moments.length - 1);
            // To go back, replay from the start.
            const first = target < this.at ? 0 : this.at + 1;
            for (let next = first; next <= target; next++) this.cues[next].forEach(cue => this.change(...cue));
            this.at = target;
            this.tell();
          }

          step(by) {
            this.pause();
            this.go(this.at + by);
          }

          change(name, trait, value) {
            const part = this.parts.get(name);
            if (trait === 'place') {
              const place = this.parts.get(value).querySelector('.servers');
              if (part.parentNode !== place) place.append(part);
              return;
            }
            part.dataset[trait] = value;
            const text = part.querySelector(`[data-text=${trait}]`);
            if (text) text.textContent = value;
          }

          // Captions

          tell() {
            const moment = this.moments[this.at], time = moment.querySelector('time').textContent;
            this.clock.textContent = time;
            this.caption.replaceChildren(...[...moment.querySelectorAll('p')].map(line => line.cloneNode(true)));
            this.caption.scrollTop = 0;
            this.slider.value = this.at;
            this.slider.setAttribute('aria-valuetext', time);
            this.mark(this.moments, moment);
            const passed = this.chapters.filter(chapter => this.number(chapter) <= this.at);
            this.mark(this.chapters, passed[passed.length - 1]);
            this.list.scrollTop = moment.offsetTop - this.list.clientHeight / 3;
          }

          mark(elements, current) {
            elements.forEach(element => element.removeAttribute('aria-current'));
            if (current) current.setAttribute('aria-current', 'step');
          }

          // The number of the moment that a link leads to, or -1.
          number(link) {
            return this.moments.findIndex(moment => link.hash === '#' + moment.id);
          }

          follow(event) {
            const link = event.target.closest('a');
            const moment = link ? this.number(link) : -1;
            if (moment < 0) return;
            event.preventDefault();
            this.pause();
            this.go(moment);
          }

          // Time

          toggle() {
            if (this.timer) return this.pause();
            if (this.at === this.moments.length - 1) this.go(0);
            this.button.textContent = 'Pause';
            this.caption.setAttribute('aria-live', 'off');
            this.wait();
          }

          pause() {
            clearTimeout(this.timer);
            this.timer = null;
            this.button.textContent = 'Play';
            this.caption.setAttribute('aria-live', 'polite');
          }

          wait() {
            const all = this.weights.reduce((sum, weight) => sum + weight, 0);
            const look = Math.max(SHORTEST_LOOK, Math.min(LONGEST_LOOK, LONGEST_STORY / all));
            clearTimeout(this.timer);
            this.timer = setTimeout(() => this.advance(), look * this.weights[this.at] / Number(this.speed.value));
          }

          advance() {
            this.go(this.at + 1);
            if (this.at === this.moments.length - 1) this.pause(); else this.wait();
          }
        }

        const players = [...document.querySelectorAll('.story')].map(story => new Player(story));

        // Don't intercept keys that the focused element handles.
        const keeps = (element, key) => element.closest('select, textarea, input:not([type=range])')
          || key === ' ' && element.closest('button, summary, a');

        document.addEventListener('keydown', event => {
          const element = event.target instanceof Element ? event.target : document.body;
          if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || keeps(element, event.key)) return;
          // A story that can be folded takes the keys only while it has the focus.
          const player = players.find(player => player.story.contains(element))
            || players.find(player => !player.story.closest('details'));
          const actions = {
            ' ': () => player.toggle(), ArrowLeft: () => player.step(-1), ArrowRight: () => player.step(1),
            Home: () => player.step(-Infinity), End: () => player.step(Infinity)
          };
          if (!player || !Object.hasOwn(actions, event.key)) return;
          event.preventDefault();
          actions[event.key]();
        });

        // A link to a moment opens the story there.
        players.forEach(player => {
          const moment = player.number(location);
          if (moment < 0) return;
          player.go(moment);
          addEventListener('load', () => player.story.closest('article').scrollIntoView());
        });
        })();
        """#)
}

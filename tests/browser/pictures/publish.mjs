// The screenshot of the guide to embedding.

export const shots = [
  {
    name: 'share-embed.png',
    viewport: { width: 960, height: 534 },
    async take({ page, open }) {
      await open('#/g/raft-first-election');
      await page.getByRole('button', { name: 'Share', exact: true }).click();
      await page.getByLabel('Link or embed').selectOption('Embed in a page or a course (HTML)');
      // The address of the server has another port each time.
      await page.getByLabel('Public address of the site').fill('https://example.org/lab/');
      await page.getByLabel('Link or embed').focus();
      const dialog = page.getByRole('dialog');
      await dialog.evaluate((element) => element.scrollTo(0, 0));
      return dialog;
    },
  },
];

document.title = 'Desktops';
